import { describe, expect, it } from 'vitest';
import { findVolumeLock } from '#domain/selectors';
import { clusterRun, typeLine } from './support.ts';

describe('chkdsk /f', () => {
  it('completes in maintenance mode (H-11)', () => {
    const run = clusterRun();
    typeLine(run, 'cluster res "Disk S:" /maint:on');
    const typed = typeLine(run, 'chkdsk s: /r/x');
    expect(typed.commands).toEqual([
      { type: 'repairVolume', node: 'NODE1', disk: 2, scanSectors: true, forceDismount: true },
    ]);
    expect(typed.text).toContain('found no problems');
    expect(typed.exitCode).toBe(0);
  });

  it('is aborted by the failover that it causes without maintenance mode (H-9, H-11)', () => {
    const run = clusterRun();
    const typed = typeLine(run, 'chkdsk s: /x');
    expect(typed.text).toContain('CHKDSK was aborted');
    expect(typed.exitCode).toBe(3);
    expect(findVolumeLock(run.world, 'disk:2')).toBeUndefined();
  });

  it.each(['chkdsk c: /f', 'chkdsk q: /f'])('%s cannot lock the volume', (line) => {
    const typed = typeLine(clusterRun(), line);
    expect(typed.text).toContain('cannot be locked');
    expect(typed.exitCode).toBe(3);
  });
});
