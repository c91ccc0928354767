import type { ExchangeVirtualServer, World } from '#domain';
import { findEvsByName, isStoreRunning, listAllStores, type StoreWithStorageGroup } from '#domain/selectors';
import { askToProceed } from '../confirmation.ts';
import { checkWritable, writeUserFile } from '../files/file-access.ts';
import { asksForHelp, parseSwitches } from '../programs/switches.ts';
import type { Program, ProgramCall, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { renderOutput } from '../render.ts';
import { notRecognizedResponse, outputResponse, preformatted } from '../responses.ts';
import { hasExchangeTools, toToolCommand } from './eseutil.ts';
import { databaseLine } from './messages.ts';
import { type ToolReport, toolResponse } from './tool-jobs.ts';

const failure = (line: PromptOutputItem): ProgramResponse => outputResponse([line], 1);

/** Lists the stores by number, as `isinteg` does before it asks for one. */
function listStores(world: World, evs: ExchangeVirtualServer): PromptOutputItem {
  const lines = listAllStores(evs).flatMap((placed, index) => {
    const status = isStoreRunning(world, evs, placed) ? 'Online' : 'Offline';
    const row = `${String(index + 1).padStart(3)}  ${status.padEnd(8)} ${placed.store.name}`;
    return placed.group.stores[0] === placed.store ? [placed.group.name, row] : [row];
  });
  return preformatted(lines);
}

interface Options {
  readonly fixes: boolean;
  /** The file to which `-l` writes the report. */
  readonly logPath: string | undefined;
}

function checkStore(
  call: ProgramCall,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
  { fixes, logPath }: Options,
): ProgramResponse {
  const { world, at } = call;
  const report: ToolReport = (errors, after) => {
    const advice = errors === 0 ? 'isinteg.clean' : fixes ? 'isinteg.repeat' : 'isinteg.useFix';
    const summary = databaseLine('isinteg.summary', { errors, fixes: fixes ? errors : 0 });
    const output = [summary, databaseLine(advice)];
    if (logPath === undefined) return { output, exitCode: 0 };
    const lines = renderOutput([heading, ...output], call.reader);
    return {
      output,
      exitCode: 0,
      files: writeUserFile({ ...call, world: after }, logPath, { lines }, false),
    };
  };
  const command = toToolCommand(at.node, { evs, placed }, fixes ? 'fixTables' : 'checkTables');
  const heading = databaseLine('isinteg.testing', {
    storageGroup: placed.group.name,
    store: placed.store.name,
  });
  return toolResponse(world, command, [heading], report);
}

function askForStore(call: ProgramCall, evs: ExchangeVirtualServer, options: Options): ProgramResponse {
  const readLine: Program = (answer) => {
    const placed = /^\s*\d+\s*$/.test(answer.rest) ? listAllStores(evs)[Number(answer.rest) - 1] : undefined;
    if (placed === undefined) return failure(databaseLine('isinteg.badNumber'));
    const selected = databaseLine('isinteg.selected', {
      storageGroup: placed.group.name,
      store: placed.store.name,
    });
    return askToProceed(answer, [selected], (confirmed) => checkStore(confirmed, evs, placed, options));
  };
  return {
    output: [databaseLine('isinteg.databases', { server: evs.name }), listStores(call.world, evs)],
    interactive: { prompt: `${call.reader.text('prompt-database:isinteg.prompt', {})} `, readLine },
  };
}

/** Simulates `isinteg -s server [-fix] -test alltests`. A script checks the first dismounted store (D-80). */
export const isinteg: Program = (call) => {
  const { world, at, words } = call;
  if (!hasExchangeTools(call)) return notRecognizedResponse('isinteg');
  if (words.length === 0 || asksForHelp(call)) return outputResponse([databaseLine('help.isinteg')]);
  const switches = parseSwitches(words, ['fix'], ['s', 'test', 'l']);
  if (typeof switches === 'string')
    return failure(databaseLine('tool.badArgument', { word: switches, program: 'isinteg' }));
  const [server, test] = [switches.get('s')?.[0]?.replace(/^\\\\/, ''), switches.get('test')?.[0]];
  if (server === undefined || test === undefined) return failure(databaseLine('help.isinteg'));
  if (test.toLowerCase() !== 'alltests') return failure(databaseLine('isinteg.onlyAllTests'));
  const options = { fixes: switches.has('fix'), logPath: switches.get('l')?.[0] };
  const logProblem = options.logPath === undefined ? null : checkWritable(call, options.logPath);
  if (logProblem !== null) return failure(logProblem);
  const evs = findEvsByName(world, server);
  if (evs === undefined) return failure(databaseLine('isinteg.noServer', { server }));
  if (at.isUnattended !== true) return askForStore(call, evs, options);
  const stores = listAllStores(evs);
  const placed = stores.find((one) => !isStoreRunning(world, evs, one)) ?? stores[0];
  return placed === undefined
    ? failure(databaseLine('isinteg.noServer', { server }))
    : checkStore(call, evs, placed, options);
};
