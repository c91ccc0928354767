import type { Director, Session } from '#session';
import { askToStay } from '../store/ask-to-stay.ts';
import type { RunRecord } from '../store/runs.ts';
import { beforeReload } from '../updates/new-build.ts';
import type { Deeds } from './deeds.ts';

/** The maximum time by which the save lags behind the run. */
const KEEP_EVERY_MS = 1000;

/** Saves a run automatically while it is played. */
export interface RunKeeper {
  flush(): Promise<void>;
  stop(): Promise<void>;
}

/** Saves after every command, and once per second while the clock runs. Writes are serialized. */
export function keepRun(
  keep: (run: RunRecord) => Promise<void>,
  session: Session,
  { director, deeds }: { readonly director: Director; readonly deeds: Deeds },
): RunKeeper {
  let written: unknown = null;
  let keptLog = session.log().length;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let chain = Promise.resolve();

  const write = async () => {
    clearTimeout(timer);
    timer = undefined;
    const { world } = session.frame();
    // Do not save an untouched run, because it would overwrite the previous one.
    const isUntouched = world.now === 0 && session.log().length === 0 && session.takenBack() === 0;
    if (written === world || isUntouched) return;
    written = world;
    keptLog = session.log().length;
    await keep({
      version: 1,
      levelId: session.level.id,
      save: session.save(),
      outcome: world.goal.outcome,
      hints: director.shown(),
      joined: deeds.joined(),
      updatedAt: Date.now(),
    });
    if (keptLog > 0) void askToStay();
  };
  const flush = () => {
    chain = chain.then(write);
    return chain;
  };
  const unsubscribe = session.subscribe((frame) => {
    const hasEnded = frame.world.goal.outcome !== 'running';
    if (session.log().length !== keptLog) void flush();
    // A finished run's save includes its report, which is slow to compute, so defer it past this frame.
    else timer ??= setTimeout(() => void flush(), hasEnded ? 0 : KEEP_EVERY_MS);
  });
  const unsubscribeHints = director.subscribe(() => {
    written = null;
    void flush();
  });
  beforeReload.add(flush);
  return {
    flush,
    async stop() {
      beforeReload.delete(flush);
      unsubscribe();
      unsubscribeHints();
      await flush();
    },
  };
}
