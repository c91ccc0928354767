// Entry point of the child process in which the class server verifies runs by replaying their command logs.
import '#server/verifier';
