import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import { sandboxTour } from '../support/screens/tours/sandbox.ts';
import { shellTours } from '../support/screens/tours/shell.ts';

defineScreenTests([...shellTours, sandboxTour]);
