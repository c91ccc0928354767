import type { Session } from '#session';
import { exitCodes, type JsonOption, type Output } from './output.ts';
import { openSaveOrReport } from './read-save.ts';
import { formatResultLines } from './report-text.ts';

/**
 * Runs `sim replay`, which opens a save from any release and prints its report. Returns 2 if the save is
 * invalid.
 */
export async function runReplayCommand(path: string, { json }: JsonOption, output: Output): Promise<number> {
  const session = await openSaveOrReport(path, output);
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
