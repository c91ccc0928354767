import { describeReason, localizeEnumValue } from '#content';
import { loadLevel } from '#courseware';
import { translateEnglish } from '#courseware/translate';
import { getYearScores, listYearLapses } from '#domain';
import { DAY_MS } from '#kernel';
import {
  buildYear,
  carelessOperators,
  createSession,
  listReferenceDesigns,
  listYearFindings,
  listYearStory,
  playYear,
  type StoryItem,
  scriptedOperator,
} from '#session';
import { withProductVersion } from '#version';
import { formatFindingLines, reportFindings } from './finding-report.ts';
import { exitCodes, type JsonOption, type Output, reportUsageError } from './output.ts';
import { reportLoadError } from './play.ts';
import { writeOutputFile } from './write-output-file.ts';

const operators = { scripted: scriptedOperator, idle: null, ...carelessOperators };

export interface YearOptions extends JsonOption {
  readonly seed: number;
  readonly operator: keyof typeof operators;
  readonly design: string;
  readonly save?: string;
}

const causeNames = { ownWork: "The operator's work", fullLogDrive: 'Full log drive', other: 'Other outage' };

function describe(item: StoryItem): string {
  if (item.kind === 'change') return `Change ${item.change.kind}: ${item.change.state}`;
  const assessment = item.assessment === undefined ? '' : ` (${item.assessment})`;
  if (item.kind === 'proposal') return `Proposal ${item.proposal.id}: ${item.proposal.state}${assessment}`;
  if (item.kind !== 'incident') return causeNames[item.kind];
  const { faultKind, hit, isOpen } = item.incident;
  return `${localizeEnumValue('faultKind', faultKind, translateEnglish)}: ${hit}${isOpen ? ' (not repaired)' : ''}`;
}

const toJsonIncidents = (story: readonly StoryItem[]) =>
  story.flatMap((item) => {
    if (item.kind !== 'incident') return [];
    const { source, faultKind: fault, hit: target, at: atMs, repairedAt: repairedAtMs } = item.incident;
    return { source, fault, target, atMs, repairedAtMs, downtimeMinutes: item.minutes };
  });

/** Runs `sim year`, which operates one of a challenge's reference or faulty designs for a year. */
export function runYearCommand(name: string, options: YearOptions, output: Output): number {
  const challenge = loadLevel(name);
  if (!challenge.ok) return reportLoadError(output, challenge.error);
  if (challenge.value.yearPlan === undefined)
    return reportUsageError(output, {
      message: `${challenge.value.id} does not offer a year in production.`,
      remedy: 'Specify a design challenge that has a "year" key under "challenge".',
    });
  const { alternatives = [], blunders } = challenge.value;
  const references = listReferenceDesigns({
    ...challenge.value,
    alternatives: [...alternatives, ...blunders],
  });
  const reference = references.find(({ id }) => id === options.design);
  if (reference === undefined)
    return reportUsageError(output, {
      message: `The reference design ${JSON.stringify(options.design)} does not exist.`,
      remedy: `Use one of these: ${references.map(({ id }) => id).join(', ')}.`,
    });
  const level = buildYear(challenge.value, reference.design);
  if (!level.ok)
    return reportUsageError(output, {
      message: `The design cannot be operated. ${level.error.map((one) => describeReason(one, translateEnglish)).join(' ')}`,
      remedy: 'Correct the design in solution.yaml or blunders.yaml.',
    });
  const operator = operators[options.operator];
  const session = playYear(createSession({ level: level.value, seed: options.seed }), operator);
  if (
    options.save !== undefined &&
    !writeOutputFile(options.save, JSON.stringify(withProductVersion(session.save())), output)
  )
    return exitCodes.badInput;
  const { world } = session.frame();
  const { lostUserMs, medal, dataLoss } = session.report();
  const { downtimeMinutes, targetMinutes, metTarget, money } = getYearScores(world);
  const story = listYearStory(world);
  const lapses = [...new Set(listYearLapses(world).map(({ kind }) => kind))];
  const findings = reportFindings(session, listYearFindings(world));
  if (options.json) {
    const figures = { downtimeMinutes, targetMinutes, money, dataLoss, medal, lapses, findings };
    output.line(
      JSON.stringify({
        lostUserMinutes: lostUserMs / 60_000,
        metTarget,
        incidents: toJsonIncidents(story),
        ...figures,
      }),
    );
  } else {
    for (const item of story) {
      const day = String(Math.floor(item.at / DAY_MS) + 1).padStart(3);
      output.line(`Day ${day}  ${item.minutes.toFixed(1).padStart(8)} min  ${describe(item)}`);
    }
    output.line(
      `\nDowntime: ${downtimeMinutes} of ${targetMinutes} minutes. Money left: $${money}. Medal: ${medal}.`,
    );
    if (lapses.length > 0) output.line(`The medal is limited by: ${lapses.join(', ')}.`);
    for (const line of formatFindingLines(findings)) output.line(line);
  }
  return metTarget ? exitCodes.ok : exitCodes.notWon;
}
