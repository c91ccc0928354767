/** The rules for selecting the attempt that is graded. */
export const gradingRules = ['best', 'first', 'latest'] as const;
export type GradingRule = (typeof gradingRules)[number];

export interface CourseSettings {
  /** The IDs of the labs' classes, in teaching order. */
  readonly labs: readonly string[];
  /** The lab to which the instructor last moved everyone. */
  readonly current: string | null;
  readonly rule: GradingRule;
}

/** The aids and the pace that the instructor chose for a lab. */
export interface LabOptions {
  readonly hints: boolean;
  readonly coach: boolean;
  readonly clusterView: boolean;
  /** Whether a case runs in real-time mode. It has no effect on other levels. */
  readonly realTime: boolean;
}

export const DEFAULT_LAB_OPTIONS: LabOptions = {
  hints: true,
  coach: true,
  clusterView: true,
  realTime: false,
};

export interface ClassSettings {
  readonly title: string;
  /** The ID of the instructor who owns the class. Absent if the administrator owns it. */
  readonly owner?: string;
  readonly levelId: string;
  readonly levelHash: string;
  /**
   * A digest of the whole level, including its id, texts and solution. Absent in classes from release
   * 8a3d0fce.
   */
  readonly levelDigest?: string;
  /** The rules version when the class was created. No run may claim an older one. */
  readonly simVersion?: number;
  /** The level's title, by language. */
  readonly levelTitles: Readonly<Record<string, string>>;
  /** Whether all trainees share one seed or each has a different one. */
  readonly seeds: 'same' | 'own';
  /** Whether each trainee controls their own speed or the instructor controls it for the class. */
  readonly clock: 'own' | 'class';
  /**
   * Present if the class is an exam session. Results and certificates expire at `keptUntil` (wall-clock ms).
   */
  readonly exam?: { readonly keptUntil: number };
  /** Present if the class is a course, which has no level of its own. */
  readonly course?: CourseSettings;
  /** Present if the class is a lab in a course. Trainees enter it through the course. */
  readonly lab?: { readonly courseId: string; readonly coursePin: string };
  /** Absent unless the class is a lab in a course. */
  readonly options?: LabOptions;
  /** When a course or lab is deleted, in wall-clock ms. */
  readonly keptUntil?: number;
}

const DEFAULT_RETENTION_MS = 30 * 24 * 3_600_000;

/** Returns the wall-clock time at which a class and all its data are deleted. */
export const getExpiryTime = ({ created, settings }: ClassRecord): number =>
  settings.exam?.keptUntil ?? settings.keptUntil ?? created + DEFAULT_RETENTION_MS;

/** The key under which the server stores the class's level. */
export const getLevelStorageKey = ({ levelDigest, levelHash }: ClassSettings): string =>
  levelDigest ?? levelHash;

/** A class as stored in the database. */
export interface ClassRecord {
  readonly id: string;
  readonly pin: string;
  /** The creation time, in wall-clock ms. */
  readonly created: number;
  /** Admission is closed to new trainees. */
  readonly isLocked?: true;
  readonly settings: ClassSettings;
}

/** A person's registration in a class or an exam session. */
export interface Seat {
  readonly id: string;
  readonly classId: string;
  readonly name: string;
  readonly seed: number;
  readonly settings: ClassSettings;
}
