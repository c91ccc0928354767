import type { ProblemReport, RunOmission } from '#files';
import { isRecord } from '#kernel';

const FORMAT = 'cluster-room-problem' satisfies ProblemReport['format'];

const OMISSIONS = {
  none: 'No run was open.',
  withheld: 'An exam, a restricted or graded lab, or a watched desk was open.',
  personal: 'A command contains a name or a token.',
  declined: 'The user left it out.',
} as const satisfies Record<RunOmission, string>;

/** Returns the report in a JSON text, `invalid` if it is malformed, or null if the text is not a report. */
export function parseProblemReport(text: string): ProblemReport | 'invalid' | null {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    // The format comes first, so a truncated report still has it.
    return text.includes(`"${FORMAT}"`) ? 'invalid' : null;
  }
  if (!isRecord(value) || value['format'] !== FORMAT) return null;
  const { version, product, browser, language, screen, error, run } = value;
  const isValid =
    version === 1 &&
    [product, browser, language, screen].every((one) => typeof one === 'string') &&
    (error === null || typeof error === 'string') &&
    isRecord(run) &&
    ('save' in run
      ? typeof run['mode'] === 'string'
      : Object.keys(OMISSIONS).some((one) => one === run['omitted']));
  return isValid ? (value as unknown as ProblemReport) : 'invalid';
}

/** Describes everything in a report except its save. */
export function formatProblemLines({ run, ...report }: ProblemReport): readonly string[] {
  const rows = [
    ['Version', report.product],
    ['Browser', report.browser],
    ['Language', report.language],
    ['Screen', report.screen],
    ['Error', report.error ?? 'None'],
    'save' in run ? ['Mode', run.mode] : ['Run', `Not included. ${OMISSIONS[run.omitted]}`],
    ...('failedCommand' in run ? [['Failed command', JSON.stringify(run.failedCommand)]] : []),
  ];
  return rows.flatMap(([label = '', text = '']) =>
    text
      .split('\n')
      // A report comes from someone else, so it must not control the terminal.
      .map((line, index) => (index === 0 ? label : '').padEnd(16) + line.replaceAll(/\p{Cc}/gu, ' ')),
  );
}
