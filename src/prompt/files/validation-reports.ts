import type { World } from '#domain';
import {
  getValidationOutcome,
  listValidationReports,
  severityByFinding,
  type ValidationFinding,
  type ValidationReport,
} from '#domain/selectors';
import type { PromptOutputItem, PromptOutputText, PromptTranslator } from '../prompt-types.ts';
import { renderOutput } from '../render.ts';
import { blankLine, messageLine } from '../responses.ts';
import { CLUSTER_FOLDER } from './cluster-database.ts';
import { type FolderContents, textFile } from './simulated-file.ts';

const REPORT_FOLDER = `${CLUSTER_FOLDER}\\Reports`;

/** Real reports are web pages with a timestamp in their name. These are numbered text files [SIM]. */
const getFileName = (index: number): string => `Validation-${index + 1}.txt`;

function formatFinding({ code, params }: ValidationFinding, reader: PromptTranslator): PromptOutputText {
  const severity = severityByFinding[code];
  const isAboutFirewall = code === 'portBlocked' || code === 'smbBlocked';
  const line = messageLine(
    isAboutFirewall ? `windows-events:validation.${code}` : `powershell:finding.${code}`,
    params,
  );
  if (severity === 'information') return line;
  return {
    ...messageLine(`powershell:severity.${severity}`, { text: renderOutput([line], reader).join('') }),
    tone: severity,
  };
}

export const describeValidationFinding = (finding: ValidationFinding, reader: PromptTranslator): string =>
  renderOutput([formatFinding(finding, reader)], reader).join('');

const formatVerdict = ({ outcome, isComplete }: ValidationReport): readonly PromptOutputItem[] => [
  blankLine,
  messageLine(`powershell:report.verdict.${outcome}`),
  ...(isComplete ? [] : [messageLine('powershell:report.incomplete')]),
];

/** Returns the output of Test-Cluster: the warnings and errors, the overall result, and the report's path. */
export function summarizeValidation(
  world: World,
  report: ValidationReport,
  reader: PromptTranslator,
): readonly PromptOutputItem[] {
  const lines = report.results.flatMap(({ findings }) =>
    findings.map((finding) => formatFinding(finding, reader)),
  );
  const path = `${REPORT_FOLDER}\\${getFileName(listValidationReports(world).indexOf(report))}`;
  return [
    ...lines.filter(({ tone }) => tone !== undefined),
    ...formatVerdict(report),
    messageLine('powershell:report.path', { file: path }),
  ];
}

function formatReport(report: ValidationReport, reader: PromptTranslator): readonly string[] {
  const sections = report.results.flatMap(({ category, findings }) => [
    blankLine,
    messageLine(`powershell:report.category.${getValidationOutcome(findings)}`, { category }),
    ...findings.map((finding) => formatFinding(finding, reader)),
  ]);
  return renderOutput(
    [
      messageLine('powershell:report.title', { names: report.nodes.join(', ') }),
      ...sections,
      ...formatVerdict(report),
    ],
    reader,
  );
}

/** Every server has a copy of each report [SIM]. */
export const getReportFolder = (world: World, reader: PromptTranslator): FolderContents => ({
  path: REPORT_FOLDER,
  listFiles: () =>
    listValidationReports(world).map((report, index) =>
      textFile(getFileName(index), formatReport(report, reader), report.at),
    ),
});
