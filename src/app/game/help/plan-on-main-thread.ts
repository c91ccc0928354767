// The page downloads the search only if the worker fails.
export { getNextStep } from '#session';
