import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import { clusterTours } from '../support/screens/tours/cluster.ts';

defineScreenTests(clusterTours);
