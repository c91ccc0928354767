import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { levelJsonSchema } from '#levels';
import { scenarioJsonSchema } from '#scenarios';

/**
 * Generates the JSON Schemas that editors use to validate and autocomplete levels and test scenarios. Tests
 * check that the generated files are up to date.
 */
const schemas = { level: levelJsonSchema(), scenario: scenarioJsonSchema() };
for (const [name, schema] of Object.entries(schemas)) {
  const file = fileURLToPath(new URL(`../public/${name}.schema.json`, import.meta.url));
  writeFileSync(file, `${JSON.stringify(schema, null, 2)}\n`);
}
