import type { Subject } from '../core/subject.ts';
import { createMaintenanceJob } from './commands/create-maintenance-job.ts';
import { deleteMaintenanceJob } from './commands/delete-maintenance-job.ts';
import { installGoExchange } from './commands/install-goexchange.ts';
import { licenseGoExchange } from './commands/license-goexchange.ts';
import { planMaintenanceJob } from './commands/plan-maintenance-job.ts';
import { revokeGoExchangeLicence } from './commands/revoke-goexchange-licence.ts';
import { runMaintenanceJob } from './commands/run-maintenance-job.ts';
import { stopMaintenanceJob } from './commands/stop-maintenance-job.ts';
import { uninstallGoExchange } from './commands/uninstall-goexchange.ts';
import { unplanMaintenanceJob } from './commands/unplan-maintenance-job.ts';
import { handleGoExchangeTimer, settleGoExchange } from './settle-goexchange.ts';

/** Store maintenance with GOexchange. */
export const goExchangeSubject = {
  commands: {
    installGoExchange,
    licenseGoExchange,
    uninstallGoExchange,
    revokeGoExchangeLicence,
    createMaintenanceJob,
    deleteMaintenanceJob,
    planMaintenanceJob,
    unplanMaintenanceJob,
    runMaintenanceJob,
    stopMaintenanceJob,
  },
  handlers: { goexchange: handleGoExchangeTimer },
  settle: [settleGoExchange],
} satisfies Subject;
