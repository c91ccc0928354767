/** The payload of each event that this subject logs. */
export interface GoExchangeEvents {
  /** GOexchange on the node was licensed for this EVS (GX-43). */
  'goexchange.designated': { node: string; evs: string };
  'goexchange.removed': { node: string };
  'goexchange.revoked': { node: string };
  /** Users were notified of a maintenance job that starts in `minutes` (GX-24). */
  'goexchange.announced': { node: string; job: string; users: number; minutes: number };
  'goexchange.started': { node: string; job: string; evs: string };
  'goexchange.completed': { node: string; job: string; evs: string };
  'goexchange.failed': { node: string; job: string; evs: string; maintenanceResult: string };
  /** A scheduled job did not start because the node was down or busy (GX-6). */
  'goexchange.missed': { node: string; job: string };
}
