/**
 * The contents of `cmi.suspend_data`, which the LMS stores between visits: a header and one packed string per
 * record.
 */
export interface ScormSuspendData {
  /** The ID of the browser that last wrote the data. */
  readonly writer: string;
  /** Identifies the LMS attempt, which SCORM itself does not. Absent in data from release 8a3d0fce. */
  readonly attempt?: string;
  /**
   * Whether no score has been reported yet. In SCORM 2004, reading a score that was never set is an error.
   */
  readonly isUnscored?: boolean;
  /** Identifies the exam attempts that have been reported in `cmi.interactions`. */
  readonly reported?: readonly string[];
  readonly parts: readonly string[];
}

const SEPARATOR = '.';
const HEADER_SEPARATOR = '~';
const UNSCORED = 'u';

/**
 * Serializes as many whole parts as fit within `limit`, in priority order. `left` holds the parts that did
 * not fit.
 */
export function serializeSuspendData(
  { writer, attempt, isUnscored, reported = [], parts }: ScormSuspendData,
  limit: number,
): { readonly text: string; readonly left: readonly string[] } {
  const header =
    attempt === undefined ? [writer] : [writer, attempt, isUnscored ? UNSCORED : '', ...reported];
  let text = header.join(HEADER_SEPARATOR);
  const left: string[] = [];
  for (const part of parts) {
    if (text.length + SEPARATOR.length + part.length <= limit) text += SEPARATOR + part;
    else left.push(part);
  }
  return { text, left };
}

export function parseSuspendData(text: string): ScormSuspendData {
  const [header = '', ...parts] = text.split(SEPARATOR);
  const [writer = '', attempt, flag, ...reported] = header.split(HEADER_SEPARATOR);
  return {
    writer,
    ...(attempt !== undefined && { attempt, isUnscored: flag === UNSCORED }),
    ...(reported.length > 0 && { reported }),
    parts,
  };
}
