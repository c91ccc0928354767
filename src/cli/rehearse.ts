import { describeReason } from '#content';
import { translateEnglish } from '#courseware/translate';
import { exhaust, ms, ok } from '#kernel';
import { finishWork, giveSteps, sessionToScriptTarget } from '#session';
import { withProductVersion } from '#version';
import { openClusterOrReport, writeReport } from './cluster-file.ts';
import { readCommandFile } from './command-file.ts';
import { exitCodes, type Output } from './output.ts';
import { type PlayOptions, reportLoadError } from './play.ts';
import { formatTimelineLines, formatUserMinutes } from './report-text.ts';
import { writeOutputFile } from './write-output-file.ts';

/** Runs `sim play --cluster`. A described cluster has no objectives, so the run ends once its last step has finished. */
export function runRehearsal(path: string, options: PlayOptions, output: Output): number {
  const { commands, until, json, save, report } = options;
  const session = openClusterOrReport(path, output);
  if (session === null) return exitCodes.badInput;
  const script = commands === undefined ? ok([]) : readCommandFile(commands, session.level, null, output);
  if (!script.ok) return reportLoadError(output, script.error);
  const target = sessionToScriptTarget(session);
  const { refused } = exhaust(giveSteps(target, script.value, Infinity, until));
  if (until === undefined) finishWork(target);
  else session.advanceTo(ms(until));
  if (
    save !== undefined &&
    !writeOutputFile(save, JSON.stringify(withProductVersion(session.save())), output)
  )
    return exitCodes.badInput;
  if (report !== undefined && !writeReport(report, session, output)) return exitCodes.badInput;
  const { world } = session.frame();
  const rejected = refused.map(({ step, command, verdict }) => ({
    step,
    type: command.type,
    reason: describeReason(verdict, translateEnglish),
  }));
  const result = session.report();
  const lines = [
    ...formatTimelineLines(world, undefined),
    `Cluster         ${world.cluster?.name ?? 'none'}`,
    `Downtime        ${formatUserMinutes(result.lostUserMs)} user-minutes`,
    ...rejected.map(({ step, type, reason }) => `Step ${step} (${type}) was rejected: ${reason}`),
  ];
  for (const line of json
    ? [JSON.stringify({ hash: session.hash(), report: result, rejected, events: world.events })]
    : lines)
    output.line(line);
  return rejected.length === 0 ? exitCodes.ok : exitCodes.notWon;
}
