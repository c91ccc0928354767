import type { useTranslation } from 'react-i18next';
import { describeCommand, faultTargetName, formatPortLabel } from '#content';
import type { Command } from '#domain';
import { formatDuration, translate } from '#i18n';
import { type ScenarioStep, timeSpanToMs } from '#scenarios';

type PracticeTranslate = ReturnType<typeof useTranslation<'practice'>>['t'];

/** Returns a localized description of a step, or an empty string if the step only checks something. */
export function describeStep(step: ScenarioStep, commands: readonly Command[], t: PracticeTranslate): string {
  const { run, wait, within, always, never, create, at, clock } = step;
  if (run !== undefined)
    return typeof run === 'string' ? run : [run.line, run.on].filter(Boolean).join(' · ');
  if (within !== undefined) return t('try.waitUpTo', { duration: formatDuration(timeSpanToMs(within.time)) });
  const span = wait ?? always?.for ?? never?.for;
  if (span !== undefined) return t('try.wait', { duration: formatDuration(timeSpanToMs(span)) });
  if (at !== undefined) return t('try.until', { duration: formatDuration(timeSpanToMs(at)) });
  if (clock !== undefined) return t('try.clock', { clock });
  if (create?.evs !== undefined) {
    const evs = typeof create.evs === 'string' ? create.evs : create.evs.name;
    return t('try.createEvs', { evs });
  }
  return commands.map(commandLabel).join('; ');
}

export function commandLabel(command: Command): string {
  if (command.type !== 'injectFault' && command.type !== 'healFault')
    return describeCommand(command, translate);
  const targetLabel = faultTargetName(command.target, (port) => formatPortLabel(port, translate));
  const fault = [translate(`values:faultKind.${command.fault}`, {}), targetLabel].filter(Boolean).join(', ');
  return translate(command.type === 'injectFault' ? 'practice:try.fault' : 'practice:try.heal', { fault });
}
