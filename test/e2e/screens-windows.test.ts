import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import { windowsTours } from '../support/screens/tours/windows.ts';

defineScreenTests(windowsTours);
