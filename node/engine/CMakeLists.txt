find_library(ZXCVBN zxcvbn REQUIRED)
maitred_room(engine DEPS upkeep members calls core identity raft front route generated metrics runtime ${ZXCVBN})
