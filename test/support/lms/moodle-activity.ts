import type { ScormVersion } from '#lms';

type Values = Record<string, string>;

export interface LaunchMode {
  readonly mode?: 'normal' | 'review' | 'browse';
  readonly credit?: 'credit' | 'no-credit';
}

const STATUS_12 = 'cmi.core.lesson_status';

/**
 * A SCORM activity with one learner that behaves like Moodle 4.5:
 *
 * - A commit returns "true" even if the request is lost.
 * - Only changed values are sent. SCORM 1.2 marks them as sent before the request, and compares scores as numbers.
 * - A completed attempt opens in review mode, but values are stored in every mode.
 * - LMSFinish turns "not attempted" into "completed", and replaces the status if there is a mastery score.
 */
export class MoodleActivity {
  readonly version: ScormVersion;
  readonly url: string;
  /** The database rows of the current attempt. */
  stored: Values = {};
  isOffline = false;
  /** Makes commits return "false", as they do after an HTTP error. */
  isFailing = false;
  masteryScore: number | undefined;

  constructor(version: ScormVersion, id = 1) {
    this.version = version;
    this.url = `https://moodle.test/pluginfile.php/${id}/mod_scorm/content/1/index.html`;
  }

  get result(): { readonly score: string | undefined; readonly status: string | undefined } {
    const { stored } = this;
    const success = stored['cmi.success_status'];
    return {
      score: stored['cmi.core.score.raw'] ?? stored['cmi.score.raw'],
      status: stored[STATUS_12] ?? success ?? stored['cmi.completion_status'],
    };
  }

  /** Whether Moodle would reopen the attempt in review mode. */
  get isComplete(): boolean {
    const status = this.stored[STATUS_12] ?? this.stored['cmi.completion_status'];
    return ['passed', 'failed', 'completed'].includes(status ?? '');
  }

  startNewAttempt(): void {
    this.stored = {};
  }

  /** The player window that frames the package. */
  player(launch: LaunchMode): Record<string, unknown> {
    const { stored } = this;
    const is12 = this.version === '1.2';
    const values = { ...this.defaults(launch), ...stored };
    const sent = { ...values };
    const countInteractions = () =>
      Object.keys(values).filter((name) => /^cmi\.interactions\.\d+\.id$/.test(name)).length;
    const get = (name: string) =>
      name === 'cmi.interactions._count' ? String(countInteractions()) : (values[name] ?? '');
    const set = (name: string, value: string) => {
      if (value.length > (is12 ? 4096 : 64_000)) return 'false';
      values[name] = name.startsWith('cmi.core.score') ? String(Number(value)) : value;
      return 'true';
    };
    const commit = () => {
      const changed = Object.entries(values).filter(([name, value]) => sent[name] !== value);
      if (is12) Object.assign(sent, values);
      if (!this.isOffline && !this.isFailing) Object.assign(stored, Object.fromEntries(changed));
      return String(!this.isFailing);
    };
    const finish = () => {
      if (values[STATUS_12] === 'not attempted') values[STATUS_12] = 'completed';
      const score = values['cmi.core.score.raw'];
      if (this.masteryScore !== undefined && score !== undefined && values['cmi.core.credit'] === 'credit')
        values[STATUS_12] = Number(score) >= this.masteryScore ? 'passed' : 'failed';
      return commit();
    };
    const start = () => 'true';
    return is12
      ? {
          API: {
            LMSInitialize: start,
            LMSGetValue: get,
            LMSSetValue: set,
            LMSCommit: commit,
            LMSFinish: finish,
          },
        }
      : {
          API_1484_11: { Initialize: start, GetValue: get, SetValue: set, Commit: commit, Terminate: finish },
        };
  }

  private defaults(launch: LaunchMode): Values {
    const {
      mode = this.isComplete ? 'review' : 'normal',
      credit = mode === 'normal' ? 'credit' : 'no-credit',
    } = launch;
    if (this.version === '1.2')
      return {
        'cmi.core.student_id': 'ada',
        'cmi.core.lesson_mode': mode,
        'cmi.core.credit': credit,
        'cmi.student_data.mastery_score': String(this.masteryScore ?? ''),
        [STATUS_12]: 'not attempted',
      };
    return {
      'cmi.learner_id': 'ada',
      'cmi.mode': mode,
      'cmi.credit': credit,
      'cmi.entry': this.stored['cmi.exit'] === 'suspend' ? 'resume' : 'ab-initio',
      'cmi.success_status': 'unknown',
    };
  }
}
