import { describe, expect, it } from 'vitest';
import { findMistakes, runScript, type Session } from '#session';
import { startVariant } from '../support/level-variants.ts';
import { getBuiltInLevel } from './support.ts';
import { playTyped } from './typed-run.ts';

const LAB = '74-patch-script';
const PATH = 'C:\\Scripts\\Update-Nodes.ps1';
const RUN = `MGMT1> ${PATH}`;
const variants = (getBuiltInLevel(LAB).twists ?? []).flatMap(({ from }) => from.map(({ id }) => id));

/** The text to replace in each variant's script, and its correction. `$hint` is code from the answer hint. */
const corrections: Readonly<Record<string, readonly [string, string]>> = {
  'no-wait': ['-Drain', '-Drain -Wait'],
  'ignores-errors': ["'Continue'", "'Stop'"],
  'never-resumes': ['    }\n}', '    }\n    $hint\n}'],
  'ignores-witness': ['Write-Host "Draining', '$hint\nWrite-Host "Draining'],
};

const listHintCode = ({ level }: Session): readonly string[] =>
  [...String(level.texts['en']?.objectives['first']?.hints[2]).matchAll(/`(.*?)`/g)].map(
    ([, code = '']) => code,
  );

function correctScript(session: Session, variant: string): void {
  const [flaw, correction] = corrections[variant] ?? expect.fail(variant);
  const hint = listHintCode(session).find((code) => code.includes('$cluster')) ?? '';
  const text = playTyped(session, [`MGMT1> Get-Content ${PATH}`]);
  const lines = text.replace(flaw, () => correction.replace('$hint', () => hint)).split('\n');
  const quoted = lines.map((line) => `'${line.replaceAll("'", "''")}'`);
  playTyped(session, [`MGMT1> ${quoted.join(',')} | Set-Content ${PATH}`]);
}

const repairCluster = (session: Session) =>
  playTyped(
    session,
    listHintCode(session).flatMap((code) => (code.endsWith('FILECLUS') ? `MGMT1> ${code}` : [])),
  );

function finish(session: Session) {
  runScript(session, [], session.level.setup.deadlineMs + 1);
  return { ...session.report(), mistakes: findMistakes(session) };
}

describe.each(variants)('the script that %s', (variant) => {
  it('does not earn gold unchanged', () => {
    const session = startVariant(LAB, variant);
    playTyped(session, [RUN]);
    expect(finish(session).medal).not.toBe('gold');
  });

  it('earns gold after the corrections in the hint', () => {
    const session = startVariant(LAB, variant);
    correctScript(session, variant);
    repairCluster(session);
    expect(playTyped(session, [RUN])).toMatch(/Updating NODE3/);
    expect(finish(session)).toMatchObject({ medal: 'gold', mistakes: [] });
  });

  it('keeps gold if the corrected script runs before the cluster is repaired', () => {
    const session = startVariant(LAB, variant);
    correctScript(session, variant);
    expect(playTyped(session, [RUN]).includes('Updating')).toBe(variant === 'never-resumes');
    repairCluster(session);
    playTyped(session, [1, RUN]);
    expect(finish(session)).toMatchObject({ medal: 'gold', mistakes: [] });
  });
});
