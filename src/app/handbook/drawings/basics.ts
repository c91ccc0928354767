import { arrow, box, note, type Shapes, server } from './shapes.ts';

/** Diagrams for beginners: what a cluster is for, and how it monitors Exchange (A-55, G-29, E-40). */
export const basicDrawings = {
  takeover: () => {
    const users = box(150, 20, ['users']);
    const [failed, standby] = [
      server(60, 104, 'NODE1', 'bad', 'dead'),
      server(240, 104, 'NODE2', 'good', 'goesOn'),
    ];
    return [users, failed, standby, arrow(users, standby), arrow(failed, standby), note(150, 92, 'takeover')];
  },
  userMinutes: () => {
    const [users, minutes] = [
      box(66, 28, [{ name: '10' }, 'users'], 'plain', 112),
      box(234, 28, [{ name: '3' }, 'minutes'], 'plain', 112),
    ];
    const total = box(150, 120, ['downtimeScore', { name: '30' }, 'userMinutes'], 'busy', 220);
    return [users, note(150, 28, { name: '×' }), minutes, total, arrow(users, total), arrow(minutes, total)];
  },
  monitoring: () => {
    const service = box(150, 18, ['clusterService'], 'plain', 180);
    const monitor = box(150, 92, ['resourceMonitor', { name: 'Exres.dll' }, 'healthCheck'], 'busy', 220);
    const services = [box(70, 180, ['attendant'], 'good', 136), box(230, 180, ['replay'], 'good', 136)];
    return [
      service,
      monitor,
      arrow(service, monitor, 2),
      ...services.flatMap((one) => [one, arrow(monitor, one)]),
    ];
  },
} satisfies Record<string, () => Shapes>;
