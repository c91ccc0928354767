import type { Design, DesignScores } from '#domain';
import { serializeCanonical } from '#kernel';
import type { CompiledLevel } from '#levels';
import { hashToken } from '../secrets.ts';
import type { VerifierProcess } from './verifier-process.ts';

/** The reasons for evaluating a design, most urgent first. A preview is only displayed, and is not graded. */
const PURPOSES = ['submission', 'unfinishedRun', 'preview'] as const;
type Purpose = (typeof PURPOSES)[number];

const MAX_KEPT_SCORES = 5000;

export interface LevelDesign {
  readonly levelKey: string;
  readonly design: Design;
}

interface Job extends LevelDesign {
  readonly key: string;
  readonly waiting: {
    readonly done: (scores: DesignScores) => void;
    readonly failed: (error: unknown) => void;
  }[];
}

/** The hash is cryptographic, so that nobody can craft a design that receives another design's scores. */
const keyOf = ({ levelKey, design }: LevelDesign): string =>
  hashToken(serializeCanonical([levelKey, design]));

/**
 * Evaluates designs one at a time in a low-priority process, because an evaluation takes seconds and would
 * otherwise delay every replay. Identical designs share one evaluation.
 */
export class DesignScorer {
  private readonly process: VerifierProcess;
  private readonly loadLevel: (key: string) => Promise<CompiledLevel | null>;
  private readonly scores = new Map<string, DesignScores>();
  /** Each purpose's jobs, oldest first. Previews are keyed by seat, so that a newer one replaces an older one. */
  private readonly queues: Record<Purpose, Map<string, Job>> = {
    submission: new Map(),
    unfinishedRun: new Map(),
    preview: new Map(),
  };
  /** The designs whose evaluation has failed. They are tried again only for a grade. */
  private readonly failures = new Set<string>();
  private running: Job | null = null;
  private isClosed = false;

  constructor(process: VerifierProcess, loadLevel: (key: string) => Promise<CompiledLevel | null>) {
    this.process = process;
    this.loadLevel = loadLevel;
  }

  /** Returns the scores on which a grade is based. */
  score(subject: LevelDesign, purpose: Exclude<Purpose, 'preview'>): Promise<DesignScores> {
    const key = keyOf(subject);
    const known = this.scores.get(key);
    if (known !== undefined) return Promise.resolve(known);
    const queue = this.queues[purpose];
    const job =
      this.running?.key === key ? this.running : (queue.get(key) ?? { ...subject, key, waiting: [] });
    if (job !== this.running) queue.set(key, job);
    return new Promise((done, failed) => {
      job.waiting.push({ done, failed });
      void this.work();
    });
  }

  /** Returns the scores of a seat's latest design if they are known, and otherwise queues its evaluation. */
  preview(seat: string, subject: LevelDesign): DesignScores | undefined {
    const key = keyOf(subject);
    const known = this.scores.get(key);
    if (known !== undefined || this.failures.has(key)) this.queues.preview.delete(seat);
    else this.queues.preview.set(seat, { ...subject, key, waiting: [] });
    void this.work();
    return known;
  }

  async close(): Promise<void> {
    this.isClosed = true;
    await this.process.close();
  }

  private async work(): Promise<void> {
    while (this.running === null) {
      const queue = PURPOSES.map((purpose) => this.queues[purpose]).find(({ size }) => size > 0);
      const [next] = queue ?? [];
      if (next === undefined) return;
      const [place, job] = next;
      queue?.delete(place);
      this.running = job;
      try {
        const scores = this.scores.get(job.key) ?? (await this.evaluate(job));
        for (const { done } of job.waiting) done(scores);
      } catch (error) {
        this.failures.add(job.key);
        for (const { failed } of job.waiting) failed(error);
      }
      this.running = null;
    }
  }

  private async evaluate({ key, levelKey, design }: Job): Promise<DesignScores> {
    const level = await this.loadLevel(levelKey);
    if (level === null || this.isClosed) throw new Error('The design can no longer be evaluated');
    const scores = await this.process.request<DesignScores>({ t: 'design', level, design });
    this.scores.set(key, scores);
    const [oldest = ''] = this.scores.keys();
    if (this.scores.size > MAX_KEPT_SCORES) this.scores.delete(oldest);
    return scores;
  }
}
