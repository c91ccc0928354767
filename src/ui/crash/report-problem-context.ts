import { createContext } from 'react';

/** Opens the application's problem report for an error. Null if the page has none. */
export const ReportProblemContext = createContext<((error: unknown) => void) | null>(null);
