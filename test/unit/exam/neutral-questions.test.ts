import { stock } from 'virtual:items';
import { expect, it } from 'vitest';

const PRODUCT_COMMAND = /\b(Get|Set|New|Move|Suspend|Resume|Test)-[A-Z]\w+|\b(cluster|nlb|wlbs)\.exe\b/;
const NETWORK_TOOLS = ['ping', 'telnet', 'nslookup', 'ipconfig'];

const questions = stock.items.filter(({ objective }) => objective.startsWith('server-plus.'));
const exhibitLines = questions.flatMap(({ text }) =>
  Object.values(text).flatMap((translation) => translation.exhibitLines ?? []),
);

it('the Server+ questions name no product command', () => {
  expect(questions.length).toBeGreaterThan(0);
  const named = questions.filter(({ text }) => PRODUCT_COMMAND.test(JSON.stringify(text)));
  expect(named.map(({ id }) => id)).toEqual([]);
});

it('their exhibits run only general network tools', () => {
  const programs = exhibitLines.flatMap((line) => /^(?:PS )?C:\\> ?(\S+)/.exec(line)?.[1] ?? []);
  expect(programs.length).toBeGreaterThan(0);
  expect(programs.filter((program) => !NETWORK_TOOLS.includes(program))).toEqual([]);
});

it('their events are dated by weekday', () => {
  const dates = exhibitLines.filter((line) => /^(Date|Datum):/.test(line));
  expect(dates.length).toBeGreaterThan(0);
  expect(dates.filter((line) => /\d/.test(line))).toEqual([]);
});
