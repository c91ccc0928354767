import {
  formatClusterLogEntry,
  formatWindowsEventLevel,
  formatWindowsEventMessage,
  toCalendarDate,
} from '#content';
import type { World } from '#domain';
import { migrateEventId } from '#domain';
import {
  buildClusterLog,
  deviceOperatingStatus,
  findNodeByName,
  getGenerationRules,
  listWindowsEvents,
  type WindowsEvent,
  withLocalTimestamps,
} from '#domain/selectors';
import {
  type ExhibitDefinition,
  isSimulatedQuestion,
  type QuestionDefinition,
  type SimulatedQuestion,
} from '#exam';
import type { Translate } from '#i18n';
import { negotiateLanguage, type TranslatedLanguageId } from '#i18n/languages';
import { err, ok, type Result } from '#kernel';
import { EXIT_COMMAND_NOT_FOUND } from '#prompt';
import {
  buildLabFromDefinition,
  createStepRunner,
  type ScenarioLab,
  type ScenarioStep,
  toQuestionSetup,
  transcribeCommandLines,
} from '#scenarios';
import { worldToScriptTarget } from '#session';
import { createFormatter } from '../prompt-formatter.ts';
import { createTranslator, translateEnglish } from '../translate.ts';

type Lines = Result<readonly string[], string>;
type ExhibitOf<Kind> = Extract<ExhibitDefinition, { kind: Kind }>;

interface SimulatedState {
  /** The lab before the question's steps. */
  readonly lab: ScenarioLab;
  readonly steps: readonly ScenarioStep[];
  /** The state after the question's steps. */
  readonly world: World;
}

interface RenderContext extends SimulatedState {
  readonly language: TranslatedLanguageId;
  readonly translate: Translate;
}

/** All languages of a question share one simulation. */
const simulatedStates = new WeakMap<QuestionDefinition, Result<SimulatedState, string>>();

/**
 * Simulates a question and returns the lines of its command, event or cluster log exhibit. Returns no lines
 * for any other question. A language without translations is rendered in English.
 */
export function renderTextExhibit(item: QuestionDefinition, languageCode: string): Lines {
  if (!isSimulatedQuestion(item)) return ok([]);
  const { exhibit } = item;
  if (exhibit === undefined || exhibit.kind === 'console' || exhibit.kind === 'clusterView') return ok([]);
  const state = simulatedStates.get(item) ?? simulate(item);
  simulatedStates.set(item, state);
  if (!state.ok) return state;
  const problem = findNodeProblem(state.value.world, exhibit.node);
  if (problem !== null) return err(problem);
  const language = negotiateLanguage([languageCode]);
  const context = { ...state.value, language, translate: createTranslator(language) };
  if (exhibit.kind === 'command') return renderTranscript(exhibit, context);
  return exhibit.kind === 'events' ? renderEvents(exhibit, context) : renderClusterLog(exhibit, context);
}

function simulate(item: SimulatedQuestion): Result<SimulatedState, string> {
  const setup = toQuestionSetup(item);
  const built = buildLabFromDefinition(setup);
  if (!built.ok) return err(`The initial state could not be built: ${built.error}. Correct "given".`);
  const copy = copyLab(built.value);
  const runStep = createStepRunner(copy);
  for (const [index, step] of setup.steps.entries()) {
    const failure = runStep(step);
    if (failure !== null) return err(`Step ${index + 1} failed: ${failure}. Correct "steps".`);
  }
  return ok({ lab: built.value, steps: setup.steps, world: copy.stage.world() });
}

const copyLab = (lab: ScenarioLab): ScenarioLab => ({
  ...lab,
  stage: worldToScriptTarget(lab.stage.world()),
});

function findNodeProblem(world: World, name: string): string | null {
  const node = findNodeByName(world, name);
  if (node === undefined) {
    const names = Object.values(world.entities.node).map((known) => known.name);
    return `The computer "${name}" does not exist. Set the exhibit's node to one of: ${names.join(', ')}.`;
  }
  if (deviceOperatingStatus(world, node.device) === 'on') return null;
  return `${name} is not running after the steps. Choose another node, or start ${name} and wait for it.`;
}

function renderTranscript({ node, run }: ExhibitOf<'command'>, context: RenderContext): Lines {
  const typed = transcribeCommandLines(
    copyLab(context.lab),
    context.steps,
    { node, lines: run },
    (startsAtMs) => createFormatter(startsAtMs, context.translate),
  );
  const unknown = typed.find(({ exitCode }) => exitCode === EXIT_COMMAND_NOT_FOUND);
  if (unknown !== undefined)
    return err(`The command "${unknown.line}" is not recognized. Use a program that "help" lists.`);
  return ok(joinBlocks(typed.map(({ prompt, line, output }) => [`${prompt}${line}`, ...output])));
}

function renderEvents(exhibit: ExhibitOf<'events'>, context: RenderContext): Lines {
  const { node, log, ids, last } = exhibit;
  const { world } = context;
  const all = withLocalTimestamps(world, node, listWindowsEvents(world, node)).filter(
    (event) => event.log === log,
  );
  const matching = all.filter(
    (event) => ids?.some((id) => migrateEventId(id, world.generation) === event.eventId) ?? true,
  );
  if (matching.length > 0)
    return ok(joinBlocks(matching.slice(-last).map((event) => formatEvent(event, exhibit, context))));
  const logged = [...new Set(all.map(({ eventId }) => eventId))].join(', ') || 'none';
  return err(
    `The ${log} log on ${node} has no matching event. Change "ids", "log" or "node". Logged IDs: ${logged}.`,
  );
}

/** Formats an event as the Copy button in Event Properties does, without the fields that are always empty. */
function formatEvent(
  event: WindowsEvent,
  { node, date }: ExhibitOf<'events'>,
  { world, language, translate }: RenderContext,
): readonly string[] {
  const viewerText = (key: string, params = {}) => translate(`consoles-windows:viewer.${key}`, params);
  const time = toCalendarDate(world.startsAtMs + event.at, getGenerationRules(world).calendarYear);
  const dateFormat: Intl.DateTimeFormatOptions =
    date === 'weekday' ? { weekday: 'long' } : { dateStyle: 'short' };
  const fields = Object.entries({
    type: formatWindowsEventLevel(event.level, translate),
    source: event.source,
    event: event.eventId,
    date: new Intl.DateTimeFormat(language, { ...dateFormat, timeZone: 'UTC' }).format(time),
    time: time.toISOString().slice(11, 19),
    computer: node,
  });
  const description =
    formatWindowsEventMessage(event, translate) ??
    viewerText('details.generic', { id: event.eventId, source: event.source });
  return [
    ...fields.map(([column, value]) => `${`${viewerText(`column.${column}`)}:`.padEnd(10)} ${value}`),
    viewerText('details.description'),
    ...description.split('\n'),
  ];
}

/** The filter applies to the English text, so that every language shows the same entries. */
function renderClusterLog(
  { node, containing, last }: ExhibitOf<'clusterLog'>,
  { world, translate }: RenderContext,
): Lines {
  const matching = withLocalTimestamps(world, node, buildClusterLog(world, node).lines).filter((line) => {
    const english = formatClusterLogEntry(line, world.startsAtMs, translateEnglish).toLowerCase();
    return containing?.some((text) => english.includes(text.toLowerCase())) ?? true;
  });
  if (matching.length === 0)
    return err(
      `The cluster log on ${node} has no matching line. Change "node", or remove "containing" to see the English lines that it can match.`,
    );
  return ok(matching.slice(-last).map((line) => formatClusterLogEntry(line, world.startsAtMs, translate)));
}

/** Joins blocks of lines with exactly one blank line between them. */
const joinBlocks = (blocks: readonly (readonly string[])[]): readonly string[] =>
  blocks
    .map((lines) => lines.join('\n').trimEnd())
    .join('\n\n')
    .split('\n');
