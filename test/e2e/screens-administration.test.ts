import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import { accountTours } from '../support/screens/tours/accounts.ts';
import { backupTours } from '../support/screens/tours/backup.ts';
import { loadBalancingTours } from '../support/screens/tours/load-balancing.ts';

defineScreenTests([...accountTours, ...backupTours, ...loadBalancingTours]);
