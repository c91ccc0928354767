import type { LocatedClue } from '#domain';
import type { Translate } from '#i18n';
import { describeWeakness } from './conduct-text.ts';

/** Says where a clue was found, as in "NODE2, System log, event 7000 at 09:02". */
export function describeClue(
  clue: LocatedClue,
  translate: Translate,
  formatTime: (at: Extract<LocatedClue, { kind: 'event' }>['at']) => string,
): string {
  const tool = translate(`debrief:clueText.tool.${clue.kind === 'command' ? 'command' : 'cluster'}`, {});
  const text = (key: string, params: Readonly<Record<string, string | number>>) =>
    translate(`debrief:clueText.${key}`, { ...params, tool });
  if (clue.kind === 'event') {
    const { computer, id, at } = clue;
    return text('event', { computer, id, log: text(`log.${clue.log}`, {}), time: formatTime(at) });
  }
  if (clue.kind === 'clusterLog')
    return text('clusterLog', {
      computer: clue.computer,
      component: clue.component,
      time: formatTime(clue.at),
    });
  if (clue.kind === 'command') {
    const { computer, input, shows, lacks } = clue;
    const command = `\`${clue.line}\``;
    const line = input === undefined ? command : text('command.withInput', { line: command, input });
    if (shows !== undefined) return text('command.shows', { computer, line, value: shows });
    if (lacks !== undefined) return text('command.lacks', { computer, line, value: lacks });
    return text('command.fails', { computer, line });
  }
  if (clue.kind === 'weakness')
    return text(clue.kind, {
      console: translate(`consoles-cluadmin:desktop.console.${clue.console}`, {}),
      weakness: describeWeakness({ weakness: clue.weakness, subject: clue.name }, translate),
    });
  if (clue.kind === 'nodeRisk') return text(clue.kind, {});
  if (clue.kind === 'powerCord') return text(clue.kind, { name: clue.name, source: clue.source });
  return text('state' in clue ? `${clue.kind}.${clue.state.replace(' ', '')}` : clue.kind, {
    name: clue.name,
  });
}
