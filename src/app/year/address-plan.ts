import { i18n, loadTranslations } from '#i18n';
import { mapValues } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createAddressPlan } from '../game/generated-address-plan.ts';

/** Adds the names and addresses of a year's cluster to its text, in the current language. */
export async function withAddressPlan(level: CompiledLevel): Promise<CompiledLevel> {
  await loadTranslations();
  const commands = level.past?.steps.map(({ command }) => command) ?? [];
  const plan = createAddressPlan(commands, i18n.getFixedT(null, 'sandbox'));
  return { ...level, texts: mapValues(level.texts, (text) => ({ ...text, plan })) };
}
