import { createContext } from 'react';

/** Asks the trainee whether to restart the run. */
export const RestartContext = createContext<() => void>(() => {});
