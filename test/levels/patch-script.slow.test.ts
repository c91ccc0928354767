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

/** What undoes the change that the colleague makes after the first node. */
const recoveries: Readonly<Record<string, string>> = {
  'no-wait': 'Set-ClusterOwnerNode -Resource "Cluster Disk 2" -Owners NODE1,NODE2,NODE3',
  'ignores-errors': 'Resume-ClusterNode NODE1,NODE3',
  'ignores-witness': 'Start-ClusterResource "Cluster Disk 1"',
};

/** Runs the corrected script. It must stop at the colleague's change, and finish once that is undone. */
function runCorrectedScript(session: Session, variant: string): void {
  const recovery = recoveries[variant];
  if (recovery !== undefined) {
    expect(playTyped(session, [RUN])).toMatch(/^(?!.*Updating NODE3).*Updating NODE1/s);
    playTyped(session, [1, `MGMT1> ${recovery} -Cluster FILECLUS`, 1]);
  }
  expect(playTyped(session, [RUN])).toMatch(/Updating NODE3/);
}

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

  it('does not earn gold unchanged, even if the cluster is repaired first', () => {
    const session = startVariant(LAB, variant);
    repairCluster(session);
    playTyped(session, [1, RUN]);
    const recovery = recoveries[variant];
    if (recovery !== undefined) playTyped(session, [`MGMT1> ${recovery} -Cluster FILECLUS`, 1]);
    const { medal, assessment } = finish(session);
    expect(medal).not.toBe('gold');
    expect(assessment?.unsafeActs.length !== 0).toBe(recovery !== undefined);
  });

  it('earns gold after the corrections in the hint', () => {
    const session = startVariant(LAB, variant);
    correctScript(session, variant);
    repairCluster(session);
    runCorrectedScript(session, variant);
    expect(finish(session)).toMatchObject({ medal: 'gold', mistakes: [] });
  });

  it('keeps gold if the corrected script runs before the cluster is repaired', () => {
    const session = startVariant(LAB, variant);
    correctScript(session, variant);
    expect(playTyped(session, [RUN]).includes('Updating')).toBe(variant === 'never-resumes');
    repairCluster(session);
    playTyped(session, [1]);
    if (variant !== 'never-resumes') runCorrectedScript(session, variant);
    expect(finish(session)).toMatchObject({ medal: 'gold', mistakes: [] });
  });
});
