import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { consoleIds, LevelErrorCollector, levelJsonSchema, parseWithSchema } from '#levels';
import { stepConditionSchema } from '../../../src/levels/condition-schema.ts';
import { durationPattern, durationToMs, sizeToMb, timeOfDayToMs } from '../../../src/levels/units.ts';

describe('units', () => {
  it.each([
    ['90s', 90_000],
    ['20m', 1_200_000],
    ['1h30m', 5_400_000],
    ['500ms', 500],
    ['1m500ms', 60_500],
    ['0s', 0],
  ])('parses %s', (text, expected) => {
    expect(durationPattern.test(text)).toBe(true);
    expect(durationToMs(text)).toBe(expected);
  });

  it.each(['', '5', 'm', '1.5h', '-3s', '3s2m', '1 h'])('rejects %j', (text) => {
    expect(durationPattern.test(text)).toBe(false);
  });

  it('parses sizes and times of day', () => {
    expect([sizeToMb('512MB'), sizeToMb('2GB')]).toEqual([512, 2_048]);
    expect(timeOfDayToMs('09:30')).toBe(34_200_000);
  });
});

describe('level JSON Schema', () => {
  const schema = levelJsonSchema() as { properties: Record<string, unknown> };

  it('matches public/level.schema.json', () => {
    const published = readFileSync(new URL('../../../public/level.schema.json', import.meta.url), 'utf8');
    expect(JSON.parse(published)).toEqual(JSON.parse(JSON.stringify(schema)));
  });

  it('lists every console', () => {
    const text = JSON.stringify(schema);
    for (const id of consoleIds) expect(text).toContain(`"${id}"`);
  });

  it('lists every kind of condition that an error message offers', () => {
    const errors = new LevelErrorCollector(() => ({ file: 'level.yaml', line: 1, column: 1 }));
    parseWithSchema(stepConditionSchema, { kind: 'unknown' }, ['level'], errors);
    const offered = String(errors.list[0]?.params['allowed']).split(', ');
    expect(offered).toEqual(stepConditionSchema.options.map(({ shape }) => shape.kind.value));
    for (const kind of offered) expect(JSON.stringify(schema)).toContain(`"const":"${kind}"`);
  });
});
