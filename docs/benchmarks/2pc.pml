/* Two-phase commit by messages, eight managers: one process, one step an action. */
#define N 8
#define ALL 255
byte rm[N]; /* 0 works, 1 prepared, 2 committed, 3 aborted */
byte tm; byte told, heard; bit commit, abort;
#define MANAGER(i) \
  :: d_step { rm[i] == 0 -> rm[i] = 1; told = told | (1 << i) } \
  :: d_step { rm[i] == 0 -> rm[i] = 3 } \
  :: d_step { commit -> rm[i] = 2 } \
  :: d_step { abort -> rm[i] = 3 } \
  :: d_step { tm == 0 && (told & (1 << i)) -> heard = heard | (1 << i) }
active proctype all() {
  do
  :: d_step { tm == 0 && heard == ALL -> tm = 1; commit = 1 }
  :: d_step { tm == 0 -> tm = 2; abort = 1 }
  MANAGER(0)
  MANAGER(1)
  MANAGER(2)
  MANAGER(3)
  MANAGER(4)
  MANAGER(5)
  MANAGER(6)
  MANAGER(7)
  od
}
