import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import { shellTours } from '../support/screens/tours/shell.ts';

defineScreenTests(shellTours);
