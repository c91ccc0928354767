import { type LmsPackageConfig, parseSuspendData, type ScormConnection } from '#lms';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';

/** Shortens an evidence ID, because suspend data is scarce. */
const tagOf = (number: string): string => number.replaceAll('-', '').slice(0, 6);

/**
 * Reports each graded exam attempt in `cmi.interactions` once. SCORM 1.2 cannot read interactions back, so
 * the suspend data lists the reported attempts. Both reach the LMS in the same commit.
 */
export class InteractionReporter {
  readonly reported: string[];
  private readonly connection: ScormConnection;
  private readonly store: KeyValueStore;
  private readonly lmsPackage: LmsPackageConfig;

  constructor(connection: ScormConnection, store: KeyValueStore, lmsPackage: LmsPackageConfig) {
    this.connection = connection;
    this.store = store;
    this.lmsPackage = lmsPackage;
    this.reported = [...(parseSuspendData(connection.suspendData).reported ?? [])];
    // A trainee may leave right after the exam, and a completed attempt cannot report anything later.
    if (lmsPackage.exam !== null) import('./load-interactions.ts').catch(() => {});
  }

  /** Adds the attempts with these evidence IDs unless the LMS has them, and calls `send` after each. */
  async report(numbers: readonly string[], send: () => void): Promise<void> {
    const isNew = (number: string) => this.connection.isGraded && !this.reported.includes(tagOf(number));
    for (const number of numbers.filter(isNew)) {
      const { loadInteractions } = await import('./load-interactions.ts');
      const interactions = await loadInteractions(this.store, this.lmsPackage, number);
      // Another call may have reported the attempt in the meantime.
      if (interactions === null || !isNew(number) || !this.connection.addInteractions(interactions)) continue;
      this.reported.push(tagOf(number));
      send();
    }
  }
}
