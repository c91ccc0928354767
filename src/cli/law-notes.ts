// Laws 10 and 12 only add notes, because only the author knows what a level's text demands.
import { checkEquivalentDesigns, listValueChanges } from '#authoring';
import type { CompiledLevel } from '#levels';
import { getLevelActivity, listReferenceDesigns } from '#session';
import type { Output } from './output.ts';

/** Reports the values in the reference solution that can change without losing gold. */
export function reportUncheckedValues(level: CompiledLevel, output: Output): void {
  if (getLevelActivity(level).score !== 'downtime') return;
  const changes = [...listValueChanges(level, 1)].filter(
    ({ harmlessReason }) => harmlessReason === undefined,
  );
  output.line(`  Runs that check law 10: ${changes.length}`);
  for (const { step, kind, from, to } of changes.filter((change) => change.earnsGold()))
    output.line(
      `  Note: Step ${step} still earns gold if ${kind} is ${JSON.stringify(to)} instead of ${JSON.stringify(from)}. If your text demands the value, add it to an objective's "plan".`,
    );
}

/** Reports the reference designs whose scores depend on names or order. */
export function reportUnequalDesigns(level: CompiledLevel, output: Output): void {
  if (getLevelActivity(level).score !== 'design') return;
  const checks = listReferenceDesigns(level).flatMap(({ id, design }) =>
    [...checkEquivalentDesigns(level, design)].map((check) => ({ id, ...check })),
  );
  output.line(`  Designs that check law 12: ${checks.length}`);
  for (const { id, variation, original, varied } of checks.filter(({ isObeyed }) => !isObeyed))
    output.line(
      `  Note: The variation "${variation}" changes the downtime of the design "${id}" from ${original.downtimeMinutes} to ${varied.downtimeMinutes} minutes. If a maintenance state names no device, add "eachNode: true".`,
    );
}
