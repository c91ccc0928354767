import type { Session } from '#session';
import { exitCodes, type JsonOption, type Output } from './output.ts';
import { formatProblemLines, parseProblemReport } from './problem-report.ts';
import { openSaveContent, readSaveText } from './read-save.ts';
import { formatResultLines } from './report-text.ts';

/**
 * Runs `sim replay`, which opens a problem report or a save from any release, and prints the run's result.
 * Returns 2 if the file is invalid.
 */
export async function runReplayCommand(path: string, { json }: JsonOption, output: Output): Promise<number> {
  const text = readSaveText(path, output);
  if (text === null) return exitCodes.badInput;
  const problem = parseProblemReport(text);
  if (problem === 'invalid') {
    output.error(`${path}: The problem report is damaged or comes from a later release. Ask for a new one.`);
    return exitCodes.badInput;
  }
  if (problem === null) return replay(await openSaveContent(path, text, output), { json }, output);
  if (!json) for (const line of formatProblemLines(problem)) output.line(line);
  const { run } = problem;
  const details = { problem: { ...problem, run: { ...run, save: undefined } } };
  if ('save' in run) return replay(await openSaveContent(path, run.save, output), { json, details }, output);
  if (json) output.line(JSON.stringify({ ok: true, ...details }));
  return exitCodes.ok;
}

function replay(
  session: Session | null,
  { json, details }: { readonly json: JsonOption['json']; readonly details?: object },
  output: Output,
): number {
  if (session === null) return exitCodes.badInput;
  const report = session.report();
  const { length } = session.log();
  if (json) {
    const result = {
      ok: true,
      level: session.level.id,
      seed: session.seed,
      hash: session.hash(),
      commands: length,
      report,
      rules: session.base?.rules ?? session.frame().world.simVersion,
      ...details,
    };
    output.line(JSON.stringify(result));
    return exitCodes.ok;
  }
  for (const line of formatResultLines(session)) output.line(line);
  output.line(`Commands        ${length}`);
  output.line(`Hash            ${session.hash()}${describeVerification(session)}`);
  return exitCodes.ok;
}

function describeVerification({ base }: Session): string {
  if (base === null) return ' (matches the save)';
  return `\nThe run was played with rules version ${base.rules} and will continue with version ${base.world.simVersion}.`;
}
