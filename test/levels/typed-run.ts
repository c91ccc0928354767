import type { Command } from '#domain';
import { hours, minutes, ms } from '#kernel';
import {
  finishCommand,
  initialShellState,
  planCommandLine,
  renderOutput,
  untranslatedFormatter,
} from '#prompt';
import { type Session, sessionToScriptTarget, simulateUntil } from '#session';
import { getFiles, keepFiles } from '../../src/consoles/command-prompt/session-files.ts';

/** A number of minutes to wait, an action in the room, or a line such as `NODE2> ping NODE1`. The default node is NODE1. */
export type TypedStep = number | Command | string;

/** Types a line and waits for the prompt to return. */
function typeLine(session: Session, node: string, line: string): readonly string[] {
  const target = sessionToScriptTarget(session);
  const printed: string[] = [];
  let plan: ReturnType<typeof planCommandLine> | null = planCommandLine(
    target.world(),
    { ...initialShellState(node), files: getFiles(session) },
    line,
    untranslatedFormatter,
  );
  while (plan !== null) {
    const results = plan.commands.map((command) => session.submit(command));
    const { waitFor } = plan;
    if (waitFor !== null && results.every(({ ok }) => ok))
      simulateUntil(target, target.world().now + (waitFor.timeoutMs ?? hours(1)), () =>
        waitFor.done(target.world()),
      );
    const { output, place } = finishCommand(plan, results, target.world());
    keepFiles(session, place.files ?? []);
    printed.push(...renderOutput([...plan.opening, ...output], untranslatedFormatter));
    plan = plan.next(target.world(), place);
  }
  return printed;
}

/** Plays the steps as a trainee, and returns everything that the console printed. */
export function playTyped(session: Session, steps: readonly TypedStep[]): string {
  const printed: string[] = [];
  for (const step of steps) {
    if (typeof step === 'number') session.advanceTo(ms(session.frame().world.now + minutes(step)));
    else if (typeof step === 'object') session.submit(step);
    else {
      const [, node = 'NODE1', line = ''] = /^(?:(\w+)> )?(.*)$/.exec(step) ?? [];
      printed.push(...typeLine(session, node, line));
    }
  }
  return printed.join('\n');
}
