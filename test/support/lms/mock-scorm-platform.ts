import { Scorm12API, Scorm2004API } from 'scorm-again';
import type { ScormVersion } from '#lms';

/** A mock LMS that provides a real SCORM API and can simulate a lost connection. */
export class MockScormPlatform {
  readonly version: ScormVersion;
  /** The last successfully committed data. */
  stored: { readonly cmi: Readonly<Record<string, unknown>> } | null = null;
  isDown = false;
  /** The activity's pass mark, from 0 to 100. */
  passMark: number | undefined;
  readonly errors: unknown[] = [];
  onCommit = () => {};
  private visits = 0;

  constructor(version: ScormVersion) {
    this.version = version;
  }

  /** Starts a new visit and returns the package's parent window. */
  page(): Record<string, unknown> {
    const settings = { logLevel: 5 } as const;
    const api = this.version === '1.2' ? new Scorm12API(settings) : new Scorm2004API(settings);
    if (this.stored !== null) api.loadFromJSON(structuredClone(this.stored) as never);
    const core = api instanceof Scorm12API ? api.cmi.core : api.cmi;
    core.entry = this.stored === null ? 'ab-initio' : 'resume';
    if (this.passMark !== undefined) {
      if (api instanceof Scorm12API) api.cmi.student_data.mastery_score = String(this.passMark);
      else api.cmi.scaled_passing_score = (this.passMark / 100).toFixed(3);
    }
    const originalThrow = api.throwSCORMError.bind(api);
    api.throwSCORMError = (...error: Parameters<typeof originalThrow>) => {
      this.errors.push(error);
      originalThrow(...error);
    };
    this.visits += 1;
    const visit = this.visits;
    api.storeData = () => {
      // A page from an earlier visit can no longer commit.
      if (this.isDown || visit !== this.visits) return { result: 'false', errorCode: 0 };
      this.stored = JSON.parse(api.renderCMIToJSONString()) as MockScormPlatform['stored'];
      this.onCommit();
      return { result: 'true', errorCode: 0 };
    };
    return { [this.version === '1.2' ? 'API' : 'API_1484_11']: api };
  }

  /** The grade as the instructor sees it. */
  get grade(): { readonly status: unknown; readonly raw: unknown } {
    const cmi = this.stored?.cmi as Record<string, Record<string, never>>;
    const core = this.version === '1.2' ? cmi['core'] : cmi;
    const status = this.version === '1.2' ? core?.['lesson_status'] : core?.['success_status'];
    return { status, raw: core?.['score']?.['raw'] };
  }
}
