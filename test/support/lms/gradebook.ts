export type LmsProduct = 'moodle' | 'canvas';

const CANVAS_SUBMISSION = 'https://canvas.instructure.com/lti/submission';

export interface PostedScore {
  readonly userId: string;
  readonly scoreGiven: number;
  readonly scoreMaximum: number;
  readonly activityProgress: string;
  readonly gradingProgress: string;
  readonly timestamp: string;
  readonly submission?: { readonly submittedAt: string };
  readonly [CANVAS_SUBMISSION]?: { readonly new_submission?: boolean; readonly preserve_score?: boolean };
}

interface Cell {
  grade: number | null;
  attempts: number;
  submittedAt: string | null;
  modifiedAt: number;
}

interface Rejection {
  readonly status: number;
  readonly reason: string;
}

/** Applies LTI scores by the rules of Moodle 4.5 or Canvas. */
export class Gradebook {
  readonly unenrolled = new Set<string>();
  /** Users whose grade is locked in Moodle. */
  readonly locked = new Set<string>();
  /** The settings of a Canvas assignment. */
  allowedAttempts = Number.POSITIVE_INFINITY;
  isPublished = true;
  isPassFail = false;
  private readonly cells = new Map<string, Cell>();
  private readonly product: LmsProduct;

  constructor(product: LmsProduct) {
    this.product = product;
  }

  cell(column: string, user: string): Cell {
    const key = `${column} ${user}`;
    const cell = this.cells.get(key) ?? { grade: null, attempts: 0, submittedAt: null, modifiedAt: 0 };
    this.cells.set(key, cell);
    return cell;
  }

  post(column: string, score: PostedScore): Rejection | null {
    const cell = this.cell(column, score.userId);
    return this.product === 'moodle' ? this.postToMoodle(cell, score) : this.postToCanvas(cell, score);
  }

  private postToMoodle(cell: Cell, score: PostedScore): Rejection | null {
    if (this.unenrolled.has(score.userId)) return { status: 400, reason: 'User cannot be graded' };
    const seconds = Math.floor(Date.parse(score.timestamp) / 1000);
    if (seconds <= cell.modifiedAt) return { status: 409, reason: 'Outdated timestamp' };
    if (this.locked.has(score.userId)) return { status: 500, reason: '' };
    cell.modifiedAt = seconds;
    cell.grade = score.gradingProgress === 'FullyGraded' ? score.scoreGiven : null;
    return null;
  }

  private postToCanvas(cell: Cell, score: PostedScore): Rejection | null {
    if (this.unenrolled.has(score.userId)) return { status: 422, reason: 'User cannot be graded' };
    if (!this.isPublished) return { status: 422, reason: 'Unpublished assignment' };
    if (Date.parse(score.timestamp) < cell.modifiedAt) return { status: 400, reason: 'Outdated timestamp' };
    const { new_submission: isNew = true, preserve_score: isPreserved } = score[CANVAS_SUBMISSION] ?? {};
    if (isNew) {
      // Canvas checks the limit first, so it also rejects a repetition of the last submission.
      if (cell.attempts >= this.allowedAttempts) return { status: 422, reason: 'No attempts left' };
      const submittedAt = score.submission?.submittedAt ?? new Date().toISOString();
      if (submittedAt !== cell.submittedAt) cell.attempts += 1;
      cell.submittedAt = submittedAt;
    }
    cell.modifiedAt = Date.parse(score.timestamp);
    const isGraded = ['FullyGraded', 'PendingManual'].includes(score.gradingProgress);
    const grade = this.isPassFail && score.scoreGiven > 0 ? score.scoreMaximum : score.scoreGiven;
    if (!isPreserved) cell.grade = isGraded ? grade : null;
    return null;
  }
}
