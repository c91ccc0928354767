import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import { exchangeTours } from '../support/screens/tours/exchange.ts';
import { goExchangeTours } from '../support/screens/tours/goexchange.ts';
import { recoveryGroupTours } from '../support/screens/tours/recovery-group.ts';
import { systemManagerTours } from '../support/screens/tours/system-manager.ts';

defineScreenTests([...exchangeTours, ...systemManagerTours, ...recoveryGroupTours, ...goExchangeTours]);
