import { type LevelStanding, type LmsPackage, packValue, type Standing, shortRun, standingOf } from '#lms';
import { recordRun, type SaveFile } from '#session';
import type { ExamRecord } from '../exam/exam-record.ts';
import { parseProgress, progressIn } from '../progress/progress.ts';
import type { Keeper } from '../store/keeper.ts';
import type { RunRecord } from '../store/runs.ts';

/** Matches the storage keys that are synced to the LMS. */
const TRAVELS = /^(?:settings|progress|exam:.*|(?:run|exam-room):.*)$/;
const RUN = /^(?:run|exam-room):/;

interface Thing {
  readonly value: unknown;
  /** A fingerprint that changes when the trainee acts, but not when time merely advances. */
  readonly deeds: string;
  /** The cached packed value, or null if the value cannot be packed. */
  packed?: string | null;
}

/** The saved records that are synced to the LMS, and the result that is derived from them. */
export class KeptThings {
  private readonly things = new Map<string, Thing>();

  /** Packed runs that could not be replayed, by key. They stay in the suspend data until a new run replaces them. */
  private readonly unreadable = new Map<string, string>();

  static async read(store: Keeper, unreadable: Readonly<Record<string, string>> = {}): Promise<KeptThings> {
    const things = new KeptThings();
    for (const key of await store.keys()) if (TRAVELS.test(key)) things.note(key, await store.read(key));
    for (const [key, part] of Object.entries(unreadable)) things.unreadable.set(key, part);
    return things;
  }

  /** Updates a record. Returns true if anything other than the elapsed time has changed. */
  note(key: string, value: unknown): boolean {
    if (!TRAVELS.test(key)) return false;
    this.unreadable.delete(key);
    const before = this.things.get(key);
    if (value === undefined) return this.things.delete(key);
    const deeds = deedsIn(key, value);
    this.things.set(key, { value, deeds });
    return before?.deeds !== deeds;
  }

  /** The packed parts, most important first. `required` lists the runs needed to resume; null is one that cannot be packed. */
  packed(): { readonly parts: readonly string[]; readonly required: readonly (string | null)[] } {
    const runs = this.runs().filter(([key]) => !this.unreadable.has(key));
    const others = [...this.things].filter(([key]) => !RUN.test(key));
    const parts = [...others, ...runs].map((one) => packedOnce(...one)).filter((part) => part !== null);
    const required = runs.filter(([key], index) => index === 0 || key.startsWith('exam-room:'));
    return {
      parts: [...parts, ...this.unreadable.values()],
      required: required.map((one) => packedOnce(...one)),
    };
  }

  /** Returns the learner's grade and status for the package. */
  standing({ levels, exam }: LmsPackage): Standing {
    if (exam !== null) return examStanding(this.things.get(`exam:${exam}`)?.value);
    const progress = parseProgress(this.things.get('progress')?.value);
    return standingOf(
      levels.map((id) => {
        const run = this.things.get(`run:${id}`)?.value as RunRecord | undefined;
        return levelStanding(run, progressIn(progress, id).medal);
      }),
    );
  }

  private runs(): readonly (readonly [string, Thing])[] {
    const when = ([, { value }]: readonly [string, Thing]) => (value as RunRecord).updatedAt;
    return [...this.things].filter(([key]) => RUN.test(key)).sort((a, b) => when(b) - when(a));
  }
}

function levelStanding(run: RunRecord | undefined, medal: LevelStanding['medal']): LevelStanding {
  const save = run?.save as Partial<SaveFile> | undefined;
  const objectives = save?.world?.goal.objectives.map(({ metAt }) => ({ metAtMs: metAt })) ?? [];
  return { medal, objectives, isLost: run?.outcome === 'lost' };
}

function examStanding(value: unknown): Standing {
  const { past = [] } = (value ?? {}) as Partial<ExamRecord>;
  const best = past.toSorted((a, b) => b.points - a.points)[0];
  if (best === undefined) return { grade: 0, status: 'incomplete' };
  return { grade: best.points / 10, status: best.isPassed ? 'passed' : 'failed' };
}

function packedOnce(key: string, thing: Thing): string | null {
  if (thing.packed === undefined) thing.packed = pack(key, thing.value);
  return thing.packed;
}

function pack(key: string, value: unknown): string | null {
  if (!RUN.test(key)) return packValue([key, value]);
  const { save, outcome, hints, joined } = value as RunRecord & { readonly save: SaveFile };
  const short = shortRun(save, save.base?.history && recordRun(save));
  return short === null ? null : packValue([key, short, { outcome, hints, joined }]);
}

function deedsIn(key: string, value: unknown): string {
  if (RUN.test(key)) {
    const { save, outcome, hints } = value as RunRecord;
    const { log, takenBack } = save as SaveFile;
    return JSON.stringify([log?.length, takenBack, outcome, hints]);
  }
  if (!key.startsWith('exam:')) return JSON.stringify(value);
  const { running, past } = value as Partial<ExamRecord>;
  return JSON.stringify([running?.sitting, past]);
}
