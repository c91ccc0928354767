import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { AxeResults, RunOptions } from 'axe-core';
import type { Page } from 'playwright-core';

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/**
 * Runs axe-core on the page, or on the part that matches `selector`, and returns one line per failing
 * element. By default, all rules run.
 */
export async function axeViolations(
  page: Page,
  selector?: string,
  rules: Pick<RunOptions, 'runOnly' | 'rules'> = {},
): Promise<readonly string[]> {
  // A content security policy could block a script element, so the source is evaluated instead.
  if (!(await page.evaluate('typeof window.axe === "object"'))) await page.evaluate(axeSource);
  const options: RunOptions = {
    resultTypes: ['violations'],
    reporter: 'no-passes',
    // Unique selectors need an index of the whole document. The element's HTML identifies it well enough.
    selectors: false,
    ...rules,
  };
  const results = (await page.evaluate(
    `window.axe.run(${JSON.stringify(selector ?? null)} ?? document, ${JSON.stringify(options)})`,
  )) as AxeResults;
  return results.violations.flatMap((violation) =>
    violation.nodes.map(
      (node) => `${violation.id} (${violation.impact ?? 'unrated'}): ${node.html}: ${firstReason(node)}`,
    ),
  );
}

function firstReason(node: AxeResults['violations'][number]['nodes'][number]): string {
  return (node.failureSummary ?? node.html).split('\n').slice(0, 2).join(' ').trim();
}
