import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import { rackRoomTours } from '../support/screens/tours/room.ts';

defineScreenTests(rackRoomTours);
