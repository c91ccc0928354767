import { repeatsFormsLogon } from '../balancing/forms-authentication.ts';
import { isSwitchFlooded } from '../balancing/lan.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { countDisconnectedUsers, countMisdirectedUsers } from '../exchange/client-problems.ts';
import { isHostSaturated } from '../exchange/connected-users.ts';
import { isDiskIoSlow } from '../exchange/disk-stalls.ts';
import { answersToOwaName } from '../exchange/host-headers.ts';
import { mailServiceState } from '../exchange/mail-state.ts';
import { isMemoryFragmented } from '../exchange/storage-groups.ts';
import type { Complaint, ExchangeVirtualServer } from '../exchange/world.ts';

const symptoms: Readonly<Record<Complaint, (world: World, evs: ExchangeVirtualServer) => boolean>> = {
  disconnects: (world, evs) => countDisconnectedUsers(world, evs) > 0,
  serverNotFound: (world, evs) => countMisdirectedUsers(world, evs) > 0,
  noWebSite: (world, evs) => (world.clients?.owa ?? 0) > 0 && !answersToOwaName(world, evs),
  repeatedLogon: repeatsFormsLogon,
  slow: (world, evs) =>
    isSwitchFlooded(world) ||
    isMemoryFragmented(world, evs) ||
    isDiskIoSlow(world, evs) ||
    isHostSaturated(world, evs),
};

/** Lists the problems that users notice. While their server is down, they report only the outage. */
export function listComplaints(world: World, evs: ExchangeVirtualServer): readonly Complaint[] {
  const found = (Object.keys(symptoms) as Complaint[]).filter((complaint) => symptoms[complaint](world, evs));
  return found.length > 0 && mailServiceState(world, evs.id) === 'up' ? found : [];
}

/** Logs each problem that users begin or cease to notice. */
export function settleComplaints(tx: Tx): void {
  for (const evs of rows(tx.world, 'evs')) {
    const before = evs.complaints ?? [];
    const complaints = listComplaints(tx.world, evs);
    if (complaints.join() === before.join()) continue;
    const { complaints: _before, ...row } = evs;
    tx.put('evs', evs.id, complaints.length === 0 ? row : { ...row, complaints });
    for (const complaint of complaints.filter((one) => !before.includes(one)))
      tx.emit('users.complain', evs.id, { evs: evs.name, complaint }, 'warning');
    const end =
      mailServiceState(tx.world, evs.id) === 'up' ? 'users.complaintEnded' : 'users.complaintMasked';
    for (const complaint of before.filter((one) => !complaints.includes(one)))
      tx.emit(end, evs.id, { evs: evs.name, complaint }, 'debug');
  }
}
