import { expect, test } from 'vitest';
import { formatPromptString, initialShellState, type ShellState } from '#prompt';
import { programTable } from '../../../src/prompt/programs/registry.ts';
import { outputResponse, rawLine } from '../../../src/prompt/responses.ts';
import { clusterRun, typeLine } from './support.ts';

test('help lists every program with a one-line description', () => {
  const lines = typeLine(clusterRun(), 'help').text.split('\n');
  for (const name of Object.keys(programTable))
    expect(
      lines.filter((line) => new RegExp(`^${name.toUpperCase().replace('.', '\\.')} +\\S.+\\.$`).test(line)),
    ).toHaveLength(1);
});

test('an interactive program receives the line unchanged and ends unless it asks for another', () => {
  const place: ShellState = {
    ...initialShellState('NODE1'),
    interactive: { prompt: 'TEST> ', readLine: ({ rest }) => outputResponse([rawLine(rest)]) },
  };
  expect(formatPromptString(place)).toBe('TEST> ');
  const typed = typeLine(clusterRun(), 'MAIL FROM:<a@b> | %cd%', place);
  expect(typed.text).toBe('MAIL FROM:<a@b> | %cd%');
  expect(formatPromptString(typed.place)).toBe('C:\\>');
});
